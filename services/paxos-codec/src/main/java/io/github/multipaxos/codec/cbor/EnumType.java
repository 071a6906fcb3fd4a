package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.failure.UnknownNameException;
import io.github.multipaxos.node.state.names.TypeGraph;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** An enum. Its constants are stored by name, so they can be reordered. */
final class EnumType implements StoredType {

  private final Class<?> type;
  private final String typeName;
  private final byte[][] encodedByOrdinal;
  private final String[] useByOrdinal;
  private final List<String> removed;
  private final List<String> constants;
  private final Map<String, Object> constantByName = new HashMap<>();

  /**
   * Creates the stored form of an enum.
   *
   * @param type the enum
   * @param names the stored name of each constant, in the order of the constants, all different
   * @param removed the names of constants that were given up
   */
  EnumType(Class<?> type, List<String> names, List<String> removed) {
    this.type = type;
    this.removed = removed;
    this.constants = List.copyOf(names);
    typeName = type.getSimpleName();
    encodedByOrdinal = names.stream().map(TypeResolver::encoded).toArray(byte[][]::new);
    useByOrdinal = names.stream().map(it -> TypeGraph.use(typeName, it)).toArray(String[]::new);
    Object[] constants = type.getEnumConstants();
    for (int i = 0; i < constants.length; i++) {
      constantByName.put(names.get(i), constants[i]);
    }
  }

  /** Returns the stored names of the constants, in the order of their declaration. */
  List<String> constants() {
    return constants;
  }

  @Override
  public Object capture(Object value, ValuePath path) {
    path.use(useByOrdinal[((Enum<?>) value).ordinal()]);
    return value;
  }

  @Override
  public void write(Object value, CborWriter out) {
    out.writeEncoded(encodedByOrdinal[((Enum<?>) value).ordinal()]);
  }

  @Override
  public Object read(CborReader in) {
    String name = in.readText();
    Object constant = constantByName.get(name);
    if (constant == null) {
      throw in.path().error(unknown(name), new UnknownNameException(name));
    }
    return constant;
  }

  private String unknown(String name) {
    return typeName
        + " has no constant '"
        + name
        + "', only "
        + new TreeSet<>(constantByName.keySet())
        + "; if a newer release added it, upgrade this node; if it was renamed or removed, restore"
        + " it or put @StoredName on the new constant";
  }

  @Override
  public Object parse(String text) {
    Object constant = constantByName.get(text);
    if (constant == null) {
      throw new IllegalArgumentException(unknown(text));
    }
    return constant;
  }

  @Override
  public String describe(TypeNames names) {
    return names.declare(
        this,
        "enum",
        typeName,
        label -> {
          constantByName.keySet().forEach(it -> names.add("constant", label, TypeNames.ANY, it));
          constantByName.forEach(
              (stored, it) -> names.addPresentName(label, ((Enum<?>) it).name(), stored));
          removed.forEach(it -> names.add("removed", label, TypeNames.ANY, it));
        });
  }

  @Override
  public boolean isLeaf() {
    return true;
  }

  @Override
  public boolean isImmutable() {
    return true;
  }

  @Override
  public JsonShape json(JsonShapes shapes) {
    return new JsonEnum(type);
  }
}
