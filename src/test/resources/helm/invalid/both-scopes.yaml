# expect: watchAnyNamespace and watchNamespaces are mutually exclusive: set only one
watchNamespaces: [shop]
watchAnyNamespace: true
