# expect: extraEnv must not contain JAVA_TOOL_OPTIONS: the image's JVM options would override it
extraEnv: [{name: JAVA_TOOL_OPTIONS, value: "-Xms64m"}]
