# expect: serviceAccount.name is required when serviceAccount.create is false
serviceAccount:
  create: false
