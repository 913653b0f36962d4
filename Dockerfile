# The operator's image contains a Java runtime, the C libraries that it loads, and the operator. It has no shell.
FROM docker.io/library/maven:3.9-eclipse-temurin-25@sha256:d67198007bb4441b07d45587320f83154de80ece3608f80408ef14c6ea847753 AS build
WORKDIR /source
COPY .mvn .mvn
COPY pom.xml LICENSE NOTICE ./
COPY src/main src/main
ARG VERSION=0.1.0
RUN mvn --batch-mode --no-transfer-progress -Punchecked,sbom -Drevision=$VERSION -Dmaven.test.skip package
COPY dev dev
RUN dev/image-root /root-of-image

FROM scratch
COPY --from=build /root-of-image /
ARG VERSION=0.1.0
LABEL org.opencontainers.image.title="nats-token-operator" \
  org.opencontainers.image.description="Kubernetes operator that provisions token-authenticated NATS servers" \
  org.opencontainers.image.licenses="Apache-2.0" \
  org.opencontainers.image.version="$VERSION"
USER 65532:65532
EXPOSE 8080 8081
ENTRYPOINT ["/java/bin/java", "@/operator/java.options"]
# The chart inserts the user's JVM options before these arguments, so they override java.options.
CMD ["-jar", "/operator/nats-token-operator.jar"]
