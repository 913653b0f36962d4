package dev.natstoken.operator;

/** Markdown links in the documentation of reasons and Events are relative to {@code docs/}. */
public final class DocLinks {

  private DocLinks() {}

  /** Adjusts such links for a page in a direct subfolder of {@code docs/}. */
  public static String fromSubfolder(String markdown) {
    return markdown.replaceAll("]\\((?=[\\w/-]+\\.md)", "](../");
  }
}
