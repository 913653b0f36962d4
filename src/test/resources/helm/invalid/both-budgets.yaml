# expect: podDisruptionBudget.minAvailable and podDisruptionBudget.maxUnavailable are mutually exclusive
podDisruptionBudget: {enabled: true, minAvailable: 0, maxUnavailable: 1}
