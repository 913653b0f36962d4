# expect: extraEnv must not contain OPERATOR_RESYNC: the OPERATOR_ prefix is reserved
extraEnv: [{name: OPERATOR_RESYNC, value: 1m}]
