# expect: extraEnv contains HTTPS_PROXY more than once
extraEnv: [{name: HTTPS_PROXY, value: a}, {name: HTTPS_PROXY, value: b}]
