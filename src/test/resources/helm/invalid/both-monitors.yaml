# expect: serviceMonitor and podMonitor would both scrape every pod: enable only one
serviceMonitor: {enabled: true}
podMonitor: {enabled: true}
