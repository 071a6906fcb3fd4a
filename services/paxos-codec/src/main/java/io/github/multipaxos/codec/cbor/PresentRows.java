package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.node.state.names.TypeGraph;
import io.github.multipaxos.node.state.names.TypeGraph.Composite;
import io.github.multipaxos.table.format.PlainFormat;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Shows the rows of a running member, which unlike an export knows the order of the components. */
final class PresentRows implements PlainFormat {
  private final StoredType key;
  private final StoredType value;
  private final String keyLabel;
  private final String valueLabel;
  private final TypeGraph types;
  private final TypeGraph maskedTypes;
  private final String maskedKey;
  private final String maskedValue;
  private final Set<String> keyedBySecrets;
  private final boolean hasSecrets;
  private final JsonSlot keyInJson;
  private final JsonSlot valueInJson;

  PresentRows(StoredType key, StoredType value) {
    TypeNames names = new TypeNames(TypeNames.Subject.TABLES);
    this.key = key;
    this.value = value;
    this.keyLabel = key.describe(names);
    this.valueLabel = value.describe(names);
    this.types = names.graph();
    TypeNames masking = TypeNames.masking();
    this.maskedKey = key.describe(masking);
    this.maskedValue = value.describe(masking);
    this.maskedTypes = masking.graph();
    this.keyedBySecrets = masking.keyedBySecrets();
    this.hasSecrets = masking.hasSecrets();
    JsonShapes shapes = JsonShapes.forRows();
    this.keyInJson = new JsonSlot(shapes.of(key), /* takesNull= */ false);
    this.valueInJson = new JsonSlot(shapes.of(value), /* takesNull= */ false);
  }

  @Override
  public @Nullable Object key(byte[] encoded, LongConsumer meter) {
    return read(key, maskedKey, encoded, meter);
  }

  @Override
  public @Nullable Object value(byte[] encoded, LongConsumer meter) {
    return read(value, maskedValue, encoded, meter);
  }

  @Override
  public @Nullable Object plainKey(Object live, LongConsumer meter) {
    return keyInJson.write(live, JsonPath.measuredBy(meter));
  }

  @Override
  public @Nullable Object plainValue(Object live, LongConsumer meter) {
    return valueInJson.write(live, JsonPath.measuredBy(meter));
  }

  @Override
  public List<List<String>> keyColumns() {
    return JsonColumns.of("key", keyInJson.shape());
  }

  @Override
  public List<List<String>> valueColumns() {
    return JsonColumns.of("value", valueInJson.shape());
  }

  private @Nullable Object read(StoredType type, String label, byte[] encoded, LongConsumer meter) {
    PlainValues values = new PlainValues(maskedTypes, keyedBySecrets, meter);
    ValuePath path = new ValuePath("read a stored", Object.class).forState();
    Object plain = values.read(label, new CborReader(ByteBuffer.wrap(encoded), path));
    if (!(plain instanceof Map<?, ?> stored) || componentsOf(type).isEmpty()) {
      return plain;
    }
    Map<Object, @Nullable Object> declared = new LinkedHashMap<>();
    for (RecordField field : componentsOf(type)) {
      String name = PlainValues.escaped(field.presentName());
      if (stored.containsKey(name)) {
        declared.put(name, null);
      }
    }
    declared.putAll(stored);
    return declared;
  }

  private static List<RecordField> componentsOf(StoredType type) {
    return type instanceof RecordType record ? record.components() : List.of();
  }

  @Override
  public boolean hasSecrets() {
    return hasSecrets;
  }

  @Override
  public List<Function<Object, @Nullable Object>> shownComponents() {
    return componentsOf(value).stream()
        .filter(it -> !it.isSecret() && !Secrets.areIn(it.type()))
        .<Function<Object, @Nullable Object>>map(it -> it::contentIn)
        .toList();
  }

  @Override
  public boolean hasRecords() {
    Composite type = maskedTypes.type(maskedValue);
    return type != null && (type.kind.equals("record") || type.kind.equals("sealed"));
  }

  @Override
  public String keyType() {
    return describe(key, keyLabel);
  }

  @Override
  public String valueType() {
    return describe(value, valueLabel);
  }

  private String describe(StoredType type, String label) {
    String components =
        componentsOf(type).stream()
            .map(
                it ->
                    (it.isSecret() ? "@Masked " : "") + typeOf(it, label) + " " + it.presentName())
            .collect(Collectors.joining(", "));
    return nameOf(label) + (components.isEmpty() ? "" : "(" + components + ")");
  }

  private String typeOf(RecordField component, String record) {
    String name = nameOf(partOf(record, component.name()));
    return component.optional() == null ? name : "Optional<" + name + ">";
  }

  private String partOf(String label, String part) {
    return PlainValues.part(types.type(label), part);
  }

  private String nameOf(String label) {
    Composite type = types.type(label);
    if (type == null) {
      return label.equals(TypeGraph.ANY) ? "Object" : label.replace(TypeGraph.SCALAR, "");
    }
    return switch (type.kind) {
      case "list" -> nameOf(partOf(label, "element")) + "[]";
      case "map" ->
          "Map<" + nameOf(partOf(label, "element")) + ", " + nameOf(partOf(label, "value")) + ">";
      default -> type.name;
    };
  }
}
