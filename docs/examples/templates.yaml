# Adds configuration files to the token Secret. They update together with the token.
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: orders
spec:
  token:
    secret:
      template:
        # For shells and dotenv libraries.
        .env: |
          NATS_SERVERS='{{servers}}'
          NATS_TOKEN='{{token}}'
        # For the NATS CLI: nats --context /etc/nats-token/context.json
        context.json: |
          {"description": "orders", "url": "{{servers}}", "token": "{{token}}"}
        # For jnats: Options.builder().properties(...)
        jnats.properties: |
          io.nats.client.servers={{servers}}
          io.nats.client.token={{token}}
        # For nats-spring: SPRING_CONFIG_IMPORT=file:/etc/nats-token/spring.properties
        spring.properties: |
          nats.spring.server={{servers}}
          nats.spring.token={{token}}
          # Prevents nats-spring from logging the token at startup.
          logging.level.io.nats.spring=warn
        # For quarkus-messaging-nats-jetstream: QUARKUS_CONFIG_LOCATIONS=/etc/nats-token/quarkus.properties
        quarkus.properties: |
          quarkus.messaging.nats.connection.servers={{url}}
