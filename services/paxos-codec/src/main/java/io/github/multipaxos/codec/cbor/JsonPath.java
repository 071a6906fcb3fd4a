package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.codec.CborCodec;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A place in a tree of plain JSON. Makes the refusals, which name it and quote no value. */
final class JsonPath {

  static final JsonPath ROOT = new JsonPath(null, "", null, false);
  static final JsonPath LAZY_ROOT = new JsonPath(null, "", null, true);

  /** A map with its entries takes two levels for one of the codec. */
  private static final int MAX_DEPTH = 2 * CborCodec.MAX_DEPTH + 2;

  private static final int MAX_QUOTED = 24;
  private static final int MAX_REASON = 200;

  /** The name of a field that is not the application's, so that it may be long or secret. */
  private record Key(String text) {}

  private final @Nullable JsonPath outer;
  private final Object step;
  private final int depth;
  private final @Nullable LongConsumer meter;
  final boolean isLazy;

  private JsonPath(
      @Nullable JsonPath outer, Object step, @Nullable LongConsumer meter, boolean isLazy) {
    this.isLazy = isLazy;
    this.meter = meter;
    this.outer = outer;
    this.step = step;
    this.depth = outer == null ? 0 : outer.depth + 1;
  }

  /** Returns a root that tells a meter the size of each part that is written. */
  static JsonPath measuredBy(LongConsumer meter) {
    return new JsonPath(null, "", meter, false);
  }

  /** Tells the meter about the value here and its name, but not about the values within it. */
  void measure(@Nullable Object tree) {
    if (meter != null) {
      meter.accept(PlainValues.sizeOf(tree) + (step instanceof String name ? name.length() : 0));
    }
  }

  /** Returns the array here. Below a lazy root, an element is made each time that it is read. */
  Iterable<@Nullable Object> array(int length, IntFunction<@Nullable Object> element) {
    return isLazy
        ? () -> IntStream.range(0, length).mapToObj(element).iterator()
        : IntStream.range(0, length).mapToObj(element).toList();
  }

  JsonPath field(String name) {
    return then(name);
  }

  JsonPath key(String text) {
    return then(new Key(text));
  }

  JsonPath index(int index) {
    return then(index);
  }

  private JsonPath then(Object next) {
    if (depth >= MAX_DEPTH) {
      throw ROOT.refusal("the value is nested too deeply, or contains itself; make it flatter");
    }
    return new JsonPath(this, next, meter, isLazy);
  }

  IllegalArgumentException refusal(String problem) {
    return new IllegalArgumentException(this + ": " + problem);
  }

  /** Returns the refusal of a tree of the wrong kind. */
  IllegalArgumentException expected(String wanted, @Nullable Object found) {
    return refusal("found " + kindOf(found) + "; send " + wanted);
  }

  Map<?, ?> asObject(@Nullable Object tree) {
    if (tree instanceof Map<?, ?> object) {
      return object;
    }
    throw expected("an object", tree);
  }

  List<?> asArray(Object tree) {
    if (tree instanceof List<?> array) {
      return array;
    }
    throw expected("an array", tree);
  }

  /** Refuses an object that has a field with another name than these. */
  void requireOnly(Map<?, ?> object, List<String> names) {
    for (Object name : object.keySet()) {
      if (!names.contains(name)) {
        throw key(name.toString())
            .refusal(
                "there is no such field; "
                    + (names.isEmpty() ? "send {}" : "send only " + String.join(", ", names)));
      }
    }
  }

  /** Runs a constructor or a converter of the application, and turns its failure into a refusal. */
  Object calling(String what, Function<ValuePath, Object> call) {
    try {
      return call.apply(new ValuePath("convert", Object.class).forState());
    } catch (IllegalArgumentException e) {
      Throwable cause = e.getCause();
      String reason = "it returns null";
      if (cause != null) {
        String message = cause.getMessage();
        reason = message == null ? cause.getClass().getSimpleName() : message;
      }
      throw refusal(
          what + " refuses the value: " + cut(reason, MAX_REASON) + "; correct the value");
    } catch (StackOverflowError e) { // A regular expression can do that with a long text.
      throw refusal(what + " overflows the stack; send a smaller value");
    }
  }

  private static String cut(String text, int length) {
    return text.codePointCount(0, text.length()) <= length
        ? text
        : text.substring(0, text.offsetByCodePoints(0, length)) + "...";
  }

  private static String kindOf(@Nullable Object tree) {
    return switch (tree) {
      case Map<?, ?> _ -> "an object";
      case List<?> _ -> "an array";
      case Number _ -> "a number";
      case null -> "null";
      default -> tree instanceof Boolean ? "a boolean" : "a string";
    };
  }

  @Override
  public String toString() {
    if (outer == null) {
      return "$";
    } else if (step instanceof Key key) {
      String text = cut(key.text(), MAX_QUOTED);
      return outer + (text.matches("[A-Za-z_]\\w*") ? "." + text : "['" + text + "']");
    }
    return outer + (step instanceof Integer ? "[" + step + "]" : "." + step);
  }
}
