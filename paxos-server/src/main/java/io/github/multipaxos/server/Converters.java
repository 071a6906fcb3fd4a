package io.github.multipaxos.server;

import io.github.multipaxos.log.Durability;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.text.Values;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Stack;
import java.util.function.Function;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.TypeConversionException;

/** Read the values of command line options. */
public final class Converters {

  private Converters() {}

  /** Joins the words up to the next option, so that {@code 64 MiB} or a list needs no quotes. */
  public static final class SeveralWords implements IParameterPreprocessor {
    @Override
    public boolean preprocess(
        Stack<String> words, CommandSpec command, ArgSpec option, Map<String, Object> info) {
      while (words.size() > 1
          && !words.peek().startsWith("-")
          && !words.get(words.size() - 2).startsWith("-")) {
        words.push(words.pop() + " " + words.pop());
      }
      return false;
    }
  }

  /** Reports what a parser refuses without the name of the exception. */
  private abstract static class Converter<T> implements ITypeConverter<T> {
    private final Function<String, T> parser;

    Converter(Function<String, T> parser) {
      this.parser = parser;
    }

    @Override
    public T convert(String text) {
      try {
        return parser.apply(text);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }

  /** Reads id=host:port,id=host:port. */
  public static final class MembersConverter extends Converter<Members> {
    MembersConverter() {
      super(Members::parse);
    }
  }

  static final class AddressConverter extends Converter<InetSocketAddress> {
    AddressConverter() {
      super(Values::address);
    }
  }

  static final class ClusterConverter extends Converter<ClusterId> {
    ClusterConverter() {
      super(text -> new ClusterId(text.strip()));
    }
  }

  static final class DurabilityOption extends Converter<Durability> {
    DurabilityOption() {
      super(text -> Values.word(text, Durability.class));
    }
  }

  /** Reads a size such as 64MiB. */
  public static final class SizeConverter extends Converter<Long> {
    SizeConverter() {
      super(Values::size);
    }
  }

  /** Reads a duration such as 5s. */
  public static final class DurationConverter extends Converter<Duration> {
    DurationConverter() {
      super(Values::duration);
    }
  }

  /** Reads a whole number. */
  public static final class CountConverter extends Converter<Integer> {
    CountConverter() {
      super(Values::integer);
    }
  }
}
