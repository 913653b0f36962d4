package dev.natstoken.operator.metrics;

import java.util.List;

/** Every metric of our own, with its name after Prometheus' conventions. */
public enum Metric {
  CONDITION(
      "natstoken_condition",
      Kind.RESOURCE,
      "1 for each condition of the resource, with its status and reason",
      "type",
      "status",
      "reason"),
  ROTATION_PHASE(
      "natstoken_rotation_phase",
      Kind.RESOURCE,
      "1 for the current rotation phase: Prepare, Split, Overlap or Finish",
      "phase"),
  ROTATION_START(
      "natstoken_rotation_start_timestamp_seconds",
      Kind.RESOURCE,
      "When the current rotation was first reported"),
  OVERLAP_END(
      "natstoken_overlap_end_timestamp_seconds",
      Kind.RESOURCE,
      "When the overlap is scheduled to end; present from the Overlap phase on"),
  FORMER_TOKEN_CONNECTIONS(
      "natstoken_former_token_connections",
      Kind.RESOURCE,
      "Number of client connections that use the previous token during a rotation," + " if known"),
  CERTIFICATE_EXPIRY(
      "natstoken_certificate_expiry_timestamp_seconds",
      Kind.RESOURCE,
      "When the earliest certificate in spec.tls expires"),
  SERVERS_READY(
      "natstoken_servers_ready",
      Kind.RESOURCE,
      "Number of ready servers; outside a rotation, only those with the latest" + " configuration"),
  SERVERS_WANTED("natstoken_servers_wanted", Kind.RESOURCE, "Desired number of servers"),
  TOKEN_START(
      "natstoken_token_start_timestamp_seconds",
      Kind.RESOURCE,
      "When the current token became active"),
  NEXT_ROTATION(
      "natstoken_next_rotation_timestamp_seconds",
      Kind.RESOURCE,
      "When the next scheduled rotation begins; absent without a schedule"),
  LAST_PROOF(
      "natstoken_last_proof_timestamp_seconds",
      Kind.RESOURCE,
      "When the operator last verified all servers, using results at most one"
          + " resync interval old"),

  LEADER(
      "natstoken_operator_leader",
      Kind.GAUGE,
      "1 if this operator pod is the leader, 0 if it is on standby"),
  RESOURCES(
      "natstoken_operator_resources", Kind.GAUGE, "Number of resources that the operator manages"),
  RESOURCES_UNNAMED(
      "natstoken_operator_resources_unnamed",
      Kind.GAUGE,
      "Number of resources that have no per-resource metrics because the limit was" + " reached"),
  CONDITIONS(
      "natstoken_operator_conditions",
      Kind.GAUGE,
      "Number of resources whose condition of this type is True",
      "type"),
  ROTATIONS(
      "natstoken_operator_rotations",
      Kind.GAUGE,
      "Number of resources in this rotation phase",
      "phase"),
  FORMER_TOKENS(
      "natstoken_operator_former_token_connections",
      Kind.GAUGE,
      "Number of client connections that use a previous token, across all resources"),
  RECONCILING(
      "natstoken_operator_reconciling",
      Kind.GAUGE,
      "Number of reconciliations in progress, by kind; at most 48 for NatsTokenAuth",
      "kind"),
  QUEUE(
      "natstoken_operator_queue_length",
      Kind.GAUGE,
      "Number of resources queued for reconciliation, by kind",
      "kind"),
  RESTARTS_WAITING(
      "natstoken_operator_restarts_waiting",
      Kind.GAUGE,
      "Number of resources queued for an automatic rollout, such as after an"
          + " operator upgrade"),
  PROBES(
      "natstoken_operator_probes_total",
      Kind.COUNTER,
      "Total number of authentication and route checks of servers, by result",
      "result"),
  HEAP_USED(
      "natstoken_operator_heap_used_ratio",
      Kind.GAUGE,
      "Fraction of the heap in use after the last full garbage collection; at 0.9"
          + " or more, provisioning of new resources is suspended and the memory limit"
          + " should be increased"),
  WATCHES(
      "natstoken_operator_watches",
      Kind.GAUGE,
      "Number of API server watches that the operator expects to be open"),
  WATCH_GAP(
      "natstoken_operator_watch_gap_seconds",
      Kind.GAUGE,
      "Longest time for which a watch has been disconnected, sampled at scrapes; 0"
          + " if all watches are open");

  /** What a series of the metric speaks of, and how its values go. */
  public enum Kind {
    /** A gauge with one series, or one for each value of its labels, per resource. */
    RESOURCE,
    GAUGE,
    COUNTER
  }

  /** Labels of each series of a resource; `namespace` alone would be that of the scraped pod. */
  public static final List<String> OF_THE_RESOURCE = List.of("resource_namespace", "resource");

  private final String title;
  private final Kind kind;
  private final String help;

  @SuppressWarnings("ImmutableEnumChecker") // List.of cannot be changed.
  private final List<String> labels;

  Metric(String title, Kind kind, String help, String... labels) {
    this.title = title;
    this.kind = kind;
    this.help = help;
    this.labels = List.of(labels);
  }

  /** The name, as Prometheus shows it. */
  public String title() {
    return title;
  }

  public Kind kind() {
    return kind;
  }

  public String help() {
    return help;
  }

  /** Labels of its own, beside those of the resource. */
  public List<String> labels() {
    return labels;
  }
}
