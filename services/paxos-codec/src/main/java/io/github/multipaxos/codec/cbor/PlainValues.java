package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.codec.DefaultValue;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.node.state.names.TypeGraph;
import io.github.multipaxos.node.state.names.TypeGraph.Composite;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Date;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Reads stored values into the forms that {@link CborView} describes. Immutable. */
final class PlainValues {

  static final String TYPE = "$type";
  static final String VALUE = "$value";

  /** The largest integer that no reader of JSON rounds (RFC 7493). */
  private static final long MAX_EXACT = (1L << 53) - 1;

  /** What a meter gets for each value beside its text, so that empty ones count too. */
  private static final int VALUE_SIZE = 8;

  private static final List<String> SCALAR_MARKS =
      List.of("$integer", "$decimal", "$float", "$bytes");

  private final TypeGraph types;

  private final boolean hasPresentNames;

  private final @Nullable LongConsumer meter;

  private final Set<String> keyedBySecrets;

  PlainValues(TypeGraph types) {
    this.types = types;
    this.hasPresentNames = false;
    this.meter = null;
    this.keyedBySecrets = Set.of();
  }

  /**
   * Creates the reader of a running member. It shows the names in Java in place of the stored ones,
   * and tells the meter the size of each part that it has read.
   *
   * @param keyedBySecrets the labels of the sets and maps whose keys have secrets
   */
  PlainValues(TypeGraph types, Set<String> keyedBySecrets, LongConsumer meter) {
    this.keyedBySecrets = keyedBySecrets;
    this.types = types;
    this.hasPresentNames = true;
    this.meter = meter;
  }

  private String shown(@Nullable Composite type, String stored) {
    return hasPresentNames && type != null ? type.presentName(stored) : stored;
  }

  /** Tells the meter about a name or a value, but not about the values within it. */
  private void measure(@Nullable Object part) {
    if (meter != null) {
      meter.accept(sizeOf(part));
    }
  }

  static long sizeOf(@Nullable Object part) {
    return VALUE_SIZE + textSize(part);
  }

  private static long textSize(@Nullable Object part) {
    if (part instanceof String text) {
      long size = 0;
      for (int i = 0; i < text.length(); i++) {
        size += sizeInJson(text.charAt(i));
      }
      return size;
    } else if (part instanceof Map<?, ?> marked && marked.size() == 1) {
      for (String mark : SCALAR_MARKS) {
        if (marked.get(mark) instanceof String text) {
          return (long) mark.length() + text.length();
        }
      }
    }
    return part instanceof Number ? part.toString().length() : 0;
  }

  /** A letter has at most three bytes of UTF-8. Another character may need an escape of six. */
  private static int sizeInJson(char character) {
    if (character >= ' ' && character <= '~') {
      return character == '"' || character == '\\' ? 2 : 1;
    }
    return Character.isLetter(character) ? 3 : 6;
  }

  /** Reads a value of the type with this label. Without a known type, it reads the bare CBOR. */
  @Nullable Object read(String label, CborReader in) {
    if (label.equals(Secrets.LABEL)) {
      in.skip();
      measure(Secrets.MASK);
      return Secrets.MASK;
    }
    Object value = in.skipNull() ? null : readPresent(label, in);
    measure(value);
    return value;
  }

  private Object readPresent(String label, CborReader in) {
    Composite type = types.type(label);
    if (type == null) {
      ScalarType<?> scalar = ScalarTypes.labelled(label);
      return scalar == null ? untyped(in) : plain(scalar.read(in));
    }
    return switch (type.kind) {
      case "sealed" -> variant(type, in);
      case "record" -> components(type, in);
      case "list" -> inShownOrder(label, elements(part(type, "element"), in));
      case "map" -> entries(label, part(type, "element"), part(type, "value"), in);
      case "enum" -> hasPresentNames ? shown(type, in.readText()) : untyped(in);
      default -> untyped(in);
    };
  }

  /** Returns the label of a variant, a component or an element. */
  static String part(@Nullable Composite type, String name) {
    return type == null ? TypeGraph.ANY : type.parts.getOrDefault(name, TypeGraph.ANY);
  }

  /** Starts a value of a sealed type, and returns the name of its variant. */
  static String startVariant(CborReader in) {
    if (in.startArray() != 2) {
      throw in.path().error("expected a type name and a value");
    }
    return in.readText();
  }

  Map<String, @Nullable Object> variant(@Nullable Composite type, CborReader in) {
    String name = startVariant(in);
    Composite content = types.type(part(type, name));
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    fields.put(TYPE, shown(type, name));
    measure(shown(type, name));
    boolean isUntypedMap =
        !part(type, name).equals(Secrets.LABEL) && in.nextMajorType() == MajorType.MAP;
    if (content == null ? isUntypedMap : content.kind.equals("record")) {
      fields.putAll(components(content, in));
    } else {
      fields.put(VALUE, read(part(type, name), in));
    }
    in.end();
    return fields;
  }

  private Map<String, @Nullable Object> components(@Nullable Composite type, CborReader in) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    for (int left = in.startMap(); left > 0; left--) {
      String name = in.readText();
      if (fields.containsKey(escaped(shown(type, name)))) {
        throw in.path().error("a component is there twice; the bytes are damaged");
      }
      if (hasPresentNames && type != null && isHidden(type, name)) {
        in.skip();
      } else {
        fields.put(escaped(shown(type, name)), read(part(type, name), in));
      }
    }
    in.end();
    if (type != null) {
      type.defaults()
          .forEach(
              (name, hex) -> {
                if (!fields.containsKey(escaped(shown(type, name)))
                    && !part(type, name).equals(Secrets.LABEL)) {
                  fields.put(
                      escaped(shown(type, name)), readDefault(part(type, name), hex, in.path()));
                }
              });
      // Neither the presence nor the position of a secret tells whether it is stored.
      type.parts.forEach(
          (name, label) -> {
            if (label.equals(Secrets.LABEL)) {
              fields.put(escaped(shown(type, name)), Secrets.MASK);
            }
          });
    }
    fields.keySet().forEach(this::measure);
    return fields;
  }

  /** A component that has been removed may have been a secret too. */
  private static boolean isHidden(Composite record, String name) {
    return part(record, name).equals(Secrets.LABEL) || part(record, name).equals(TypeGraph.ANY);
  }

  /** Reads a {@link DefaultValue}, which the names have in place of the stored bytes. */
  @Nullable Object readDefault(String label, String hex, ValuePath path) {
    return read(label, new CborReader(ByteBuffer.wrap(HexFormat.of().parseHex(hex)), path));
  }

  private List<@Nullable Object> elements(String label, CborReader in) {
    List<@Nullable Object> elements = new ArrayList<>();
    for (int left = in.startArray(); left > 0; left--) {
      elements.add(read(label, in));
    }
    in.end();
    return elements;
  }

  /** Sorts a set or a map by what is shown of it, if its own order may follow a secret. */
  private <T extends @Nullable Object> List<T> inShownOrder(String label, List<T> entries) {
    if (keyedBySecrets.contains(label)) {
      entries.sort(Comparator.comparing(String::valueOf));
    }
    return entries;
  }

  private Object entries(String label, String keyLabel, String valueLabel, CborReader in) {
    List<List<@Nullable Object>> pairs = new ArrayList<>();
    Map<String, @Nullable Object> byText = new LinkedHashMap<>();
    for (int left = in.startMap(); left > 0; left--) {
      Object key = read(keyLabel, in);
      Object value = read(valueLabel, in);
      pairs.add(Arrays.<@Nullable Object>asList(key, value));
      if (key instanceof String text) {
        byText.put(asKey(text), value);
      }
    }
    in.end();
    boolean hasTexts =
        keyLabel.equals(TypeGraph.ANY) || keyLabel.equals(TypeGraph.SCALAR + "String");
    return hasTexts && byText.size() == pairs.size()
        ? byText
        : Map.of("$map", inShownOrder(label, pairs));
  }

  /** Keeps a name or a key from being taken for one of the marks that begin with a dollar sign. */
  static String escaped(String name) {
    return name.startsWith("$") ? "$" + name : name;
  }

  private Object untyped(CborReader in) {
    return switch (in.nextMajorType()) {
      case MajorType.UNSIGNED, MajorType.NEGATIVE -> plain(in.readInteger());
      case MajorType.BYTES -> plain(in.readBytes());
      case MajorType.TEXT, MajorType.TAG -> plain(in.readText());
      case MajorType.ARRAY -> elements(TypeGraph.ANY, in);
      case MajorType.MAP -> entries(TypeGraph.ANY, TypeGraph.ANY, TypeGraph.ANY, in);
      default -> in.peek() == MajorType.DOUBLE ? plain(in.readDouble()) : in.readBoolean();
    };
  }

  static Object plain(Object scalar) {
    return switch (scalar) {
      case Boolean _ -> scalar;
      case Double _, Float _ ->
          Double.isFinite(((Number) scalar).doubleValue()) ? scalar : marked("$float", scalar);
      case BigDecimal _ -> marked("$decimal", scalar);
      case BigInteger _ -> marked("$integer", scalar);
      case Number number -> {
        long whole = number.longValue();
        yield whole >= -MAX_EXACT && whole <= MAX_EXACT ? whole : marked("$integer", whole);
      }
      case byte[] bytes -> marked("$bytes", HexFormat.of().formatHex(bytes));
      case Bytes bytes -> plain(bytes.toArray());
      case BitSet bits -> plain(bits.toByteArray());
      case Date date -> date.toInstant().toString();
      default -> scalar instanceof Locale locale ? locale.toLanguageTag() : scalar.toString();
    };
  }

  /**
   * Readers of JSON refuse or replace half of a surrogate pair, which could make two keys equal.
   */
  private static String asKey(String text) {
    if (text.codePoints().noneMatch(it -> Character.getType(it) == Character.SURROGATE)) {
      return escaped(text);
    }
    ByteBuffer units = ByteBuffer.allocate(Character.BYTES * text.length());
    units.asCharBuffer().put(text);
    return "$utf16:" + HexFormat.of().formatHex(units.array());
  }

  private static Object marked(String mark, Object value) {
    return Map.of(mark, value.toString());
  }
}
