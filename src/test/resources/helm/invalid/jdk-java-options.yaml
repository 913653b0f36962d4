# expect: extraEnv must not contain JDK_JAVA_OPTIONS: the image's JVM options would override it
extraEnv: [{name: JDK_JAVA_OPTIONS, value: "-Xms64m"}]
