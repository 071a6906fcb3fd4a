package io.github.multipaxos.commit;

import java.util.Optional;

/**
 * What is needed to ask a database for the {@link Fate} of a branch. A decision carries it as a
 * part that is done, such as {@code orders@1.733.24117248:5f0c1e7a92b4:D}, which releases that do
 * not know receipts keep and ignore.
 *
 * @param database see {@link Link#database}
 * @param mark the {@linkplain Link#timeline timeline}, and after a dot what only that kind of
 *     database understands
 */
record Receipt(String database, String mark) {

  static Optional<Receipt> in(Verdict verdict, String resource) {
    String prefix = resource + "@";
    return verdict.parts().stream()
        .filter(it -> it.resource().startsWith(prefix))
        .map(it -> new Receipt(it.identity(), it.resource().substring(prefix.length())))
        .findFirst();
  }

  String timeline() {
    int dot = mark.indexOf('.');
    return dot < 0 ? mark : mark.substring(0, dot);
  }

  Verdict.Part asPart(String resource) {
    return new Verdict.Part(resource + "@" + mark, database, Verdict.State.DONE);
  }
}
