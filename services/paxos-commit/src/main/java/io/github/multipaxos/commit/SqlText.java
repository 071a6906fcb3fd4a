package io.github.multipaxos.commit;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Guesses from its text whether a statement is worth asking the database about. A semicolon or a
 * word in a literal can only cause a needless question.
 */
final class SqlText {

  private static final String GAP = "(?:\\s++|--[^\\n\\r]*+|/\\*.*?\\*/)*+";
  private static final Pattern SEVERAL = pattern(";" + GAP + "[^;]");
  private static final Pattern WORK =
      pattern(GAP + "(?:\\(|(?:select|insert|update|delete|merge|with|values)\\b)");
  private static final String END = GAP + "(?:commit|rollback|abort|end|prepare)\\b";
  private static final Pattern FIRST_END = pattern(END);
  private static final Pattern LATER_END = pattern(";" + END);
  private static final Pattern NESTED_COMMENT = pattern("/\\*(?:(?!\\*/|/\\*).)*+/\\*");
  private static final Pattern ROLLBACK = pattern(GAP + "(?:rollback|abort)\\b");
  private static final Pattern TO_SAVEPOINT =
      pattern(GAP + "rollback\\b" + GAP + "(?:work|transaction)?" + GAP + "to\\b");
  private static final Pattern HARMLESS = pattern(GAP + "(?:savepoint|call)\\b");
  private static final Pattern QUOTE_OR_COMMENT =
      pattern(
          "'[^']*+'|\"[^\"]*+\"|--[^\\n\\r]*+|/\\*.*?\\*/"
              + "|(?<![\\w$\\P{ASCII}])(\\$(?!\\d)\\w*+\\$).*?(?-i:\\1)");

  private SqlText() {}

  private static Pattern pattern(String regex) {
    return Pattern.compile(regex, Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
  }

  static boolean isSingle(String sql) {
    return sql.indexOf(';') < 0 || !SEVERAL.matcher(sql).find();
  }

  /** Returns whether it is one query, or one change of rows. */
  static boolean isPlainWork(String sql) {
    return WORK.matcher(sql).lookingAt() && isSingle(sql);
  }

  /** Returns whether one of its statements may begin like an end of the transaction. */
  static boolean hasEnd(String sql) {
    return FIRST_END.matcher(sql).lookingAt()
        || (sql.indexOf(';') >= 0 && LATER_END.matcher(sql).find())
        || (sql.contains("/*") && NESTED_COMMENT.matcher(sql).find());
  }

  /** Returns its statements without quotes and comments, or the whole if their ends are unclear. */
  static Stream<String> statements(String sql) {
    return sql.contains("\\'") || NESTED_COMMENT.matcher(sql).find()
        ? Stream.of(sql)
        : Stream.of(QUOTE_OR_COMMENT.matcher(sql).replaceAll(" ").split(";", -1))
            .filter(it -> !it.isBlank());
  }

  /** Returns whether it is one statement that is no plain work, but commits nothing either. */
  static boolean isHarmless(String sql) {
    return (HARMLESS.matcher(sql).lookingAt() || isRollbackToSavepoint(sql)) && isSingle(sql);
  }

  static boolean isRollback(String sql) {
    return ROLLBACK.matcher(sql).lookingAt() && !isRollbackToSavepoint(sql) && isSingle(sql);
  }

  static boolean isRollbackToSavepoint(String sql) {
    return TO_SAVEPOINT.matcher(sql).lookingAt();
  }
}
