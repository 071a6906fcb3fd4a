package io.github.multipaxos.operations.text;

import io.github.multipaxos.text.parse.TextFile;
import io.github.multipaxos.text.parse.Values;
import java.io.File;
import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Replaces each argument {@code @FILE} of a command line by the words in that {@link TextFile}.
 *
 * <p>The syntax is that of picocli, which itself reads only the default charset and takes a byte
 * order mark for a letter: white space separates words, quotes keep them together, {@code #} begins
 * a comment, and {@code @@} stands for a leading {@code @}. Quotes may also begin after the {@code
 * =} of a word, as in {@code --data="/a b"}. A backslash between words, with which a shell
 * continues a line, is ignored.
 */
public final class OptionFiles {

  private final List<String> words = new ArrayList<>();
  private final Set<String> visited = new HashSet<>();

  private OptionFiles() {}

  /**
   * Returns the arguments with all option files expanded. An argument that names no readable file
   * stays as it is, because it may be a value, unless it is the first.
   *
   * @throws IOException if an option file cannot be read; the message names it
   */
  public static List<String> expand(List<String> arguments) throws IOException {
    OptionFiles expansion = new OptionFiles();
    for (String argument : arguments) {
      expansion.visited.clear();
      expansion.add(argument);
    }
    return List.copyOf(expansion.words);
  }

  private void add(String word) throws IOException {
    if (word.length() < 2 || !word.startsWith("@")) {
      words.add(word);
      return;
    }
    File file = new File(word.substring(1));
    if (word.startsWith("@@")) {
      words.add(word.substring(1));
    } else if (file.canRead()) {
      if (visited.add(file.getAbsolutePath())) {
        addWords(TextFile.read(file.toPath()));
      }
    } else if (words.isEmpty()) {
      throw new IOException(
          "the option file " + Values.quoted(file.getPath()) + " does not exist or cannot be read");
    } else {
      words.add(word);
    }
  }

  private void addWords(String text) throws IOException {
    StreamTokenizer tokens = new StreamTokenizer(new StringReader(text));
    tokens.resetSyntax();
    tokens.wordChars('!', 255);
    tokens.whitespaceChars(0, ' ');
    tokens.whitespaceChars(0xA0, 0xA0); // the no-break space of text copied from a web page
    tokens.quoteChar('"');
    tokens.quoteChar('\'');
    tokens.commentChar('#');
    while (tokens.nextToken() != StreamTokenizer.TT_EOF) {
      String word = tokens.sval;
      boolean isBare = tokens.ttype == StreamTokenizer.TT_WORD;
      if (isBare && word.endsWith("=")) {
        int next = tokens.nextToken();
        if (next == '"' || next == '\'') {
          word += tokens.sval;
        } else {
          tokens.pushBack();
        }
      }
      if (!isBare || !word.equals("\\")) {
        add(word);
      }
    }
  }
}
