package io.github.multipaxos.cli.file;

import io.github.multipaxos.text.parse.Values;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The option {@code --codec}, for data that does not record how it is encoded. */
final class CodecOption {

  /** The encodings. */
  enum Choice {
    AUTO,
    CBOR,
    LOCKS,
    HEX
  }

  /** Says why data is shown as that of the lock service. */
  static final String ASSUMES_LOCKS =
      "the data does not record its codec, and is shown as that of the lock service, whose form it"
          + " has";

  @Option(
      names = "--codec",
      paramLabel = "CODEC",
      converter = Word.class,
      description = "cbor, locks or hex, for data that does not record its codec. Default: auto.")
  private Choice choice = Choice.AUTO;

  Choice choice() {
    return choice;
  }

  /** Reads the word in any letter case. */
  static final class Word implements ITypeConverter<Choice> {
    @Override
    public Choice convert(String text) {
      try {
        return Values.word(text, Choice.class);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }
}
