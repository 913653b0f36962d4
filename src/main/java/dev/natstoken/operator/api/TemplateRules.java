package dev.natstoken.operator.api;

/** Rules for the texts from which further keys of a Secret for clients are made. */
final class TemplateRules {

  static final String KEYS_RULE =
      "self.all(k, size(k) <= 253 && k.matches('^[-._a-zA-Z0-9]+$') && k != '.' &&"
          + " !k.startsWith('..'))";
  static final String KEYS_MESSAGE =
      "each key must be a valid Secret key: at most 253 letters, digits, '-', '_' and"
          + " '.', not equal to '.' and not starting with '..'";

  static final String RESERVED_RULE =
      "self.all(k, !(k in ['type', 'provider', 'host', 'port', 'servers', 'url', 'uri', 'ca.crt',"
          + " 'token', 'next-token', 'previous-token']))";
  static final String RESERVED_MESSAGE =
      "the keys type, provider, host, port, servers, url, uri, ca.crt, token,"
          + " next-token and previous-token are reserved Secret keys. Choose another key";

  static final String PLACEHOLDERS_RULE =
      "self.all(k, self[k].matches("
          + "'^([^{]|[{][^{]|[{][{](token|servers|url|host|port|ca)[}][}])*[{]?$'))";
  static final String PLACEHOLDERS_MESSAGE =
      "a template contains an unknown or unclosed placeholder. Use only {{token}},"
          + " {{servers}}, {{url}}, {{host}}, {{port}} and {{ca}}";

  static final String TEXT_RULE = UserMetadata.TEXT_RULE;
  static final String TEXT_MESSAGE =
      "template keys and values must not exceed 16384 characters in total";

  private TemplateRules() {}
}
