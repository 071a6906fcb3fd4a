package io.github.multipaxos.table.format;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The named schemas of one OpenAPI document. Not thread-safe. */
public final class PlainSchemas {

  private static final String PLACE = "#/components/schemas/";

  private final Map<Object, String> nameByIdentity = new HashMap<>();
  private final Set<String> taken = new HashSet<>();
  private final Map<String, Object> byName = new TreeMap<>();
  private boolean allowsAdditions = true;

  /** Creates an empty collection, which will not give out the reserved names. */
  public PlainSchemas(Collection<String> reserved) {
    reserved.forEach(this::take);
  }

  /**
   * Returns the reference to a schema, and defines it at the first call.
   *
   * @param identity is equal for the same type, and only for that
   * @param wanted names, of which the first free one is taken, or else the last with a number
   */
  public String refer(Object identity, List<String> wanted, Supplier<Map<String, Object>> schema) {
    String name = nameByIdentity.get(identity);
    if (name == null) {
      name = freeName(wanted);
      nameByIdentity.put(identity, name); // before the definition, which may refer to itself
      byName.put(name, schema.get());
    }
    return PLACE + name;
  }

  /** Lets the objects that are defined from now on have no unknown field. No result has them. */
  public void endResults() {
    allowsAdditions = false;
  }

  /** Returns whether an object that is defined now may get further fields. */
  public boolean allowsAdditions() {
    return allowsAdditions;
  }

  /** Returns the schemas by their names. */
  public Map<String, Object> byName() {
    return Collections.unmodifiableMap(byName);
  }

  private String freeName(List<String> wanted) {
    String name = "";
    for (String each : wanted) {
      name = each.replaceAll("[^A-Za-z0-9]", "");
      name = name.isEmpty() || Character.isDigit(name.charAt(0)) ? "Type" + name : name;
      if (take(name)) {
        return name;
      }
    }
    int number = 2;
    while (!take(name + number)) {
      number++;
    }
    return name + number;
  }

  /** Generators make files of the names, so these must differ in more than their case. */
  private boolean take(String name) {
    return taken.add(name.toLowerCase(Locale.ROOT));
  }
}
