package io.github.multipaxos.system.compatibility;

import static java.util.stream.Collectors.joining;

import java.lang.module.ModuleReference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Guards the parts of the Java API that a comparison of method signatures does not cover. */
class ExportedTypesTest {

  @Test
  void modulesKeepTheirNamesAndExports() throws Exception {
    List<String> lines = new ArrayList<>();
    for (ModuleReference module : ExportedApi.modules()) {
      String name = module.descriptor().name();
      ExportedApi.packages(module).forEach(it -> lines.add(name + " exports " + it));
    }

    RecordedLines.check("modules.txt", lines);
  }

  /**
   * A further component breaks record patterns, and a further subtype or constant breaks exhaustive
   * switches. Each type is one line, so that the recorded line is gone when the type grows.
   */
  @Test
  void recordsSealedTypesAndEnumsDoNotGrow() throws Exception {
    List<String> lines = new ArrayList<>();
    for (Class<?> type : ExportedApi.types()) {
      if (type.isRecord()) {
        Stream<String> components =
            Stream.of(type.getRecordComponents())
                .map(it -> it.getGenericType().getTypeName() + " " + it.getName());
        lines.add(line("record", type, components));
      } else if (type.isEnum()) {
        Stream<String> constants =
            Stream.of(type.getEnumConstants()).map(it -> ((Enum<?>) it).name());
        lines.add(line("enum", type, constants));
      } else if (type.isSealed()) {
        Stream<String> subtypes = Stream.of(type.getPermittedSubclasses()).map(Class::getName);
        lines.add(line("sealed", type, subtypes.sorted()));
      }
    }

    RecordedLines.check("closed-types.txt", lines);
  }

  /** japicmp 0.27 does not report a field that stays but is no longer accessible. */
  @Test
  void fieldsStayAccessible() throws Exception {
    List<String> lines = new ArrayList<>();
    for (Class<?> type : ExportedApi.types()) {
      for (Field field : type.getDeclaredFields()) {
        int access = field.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED);
        if (access != 0 && !field.isEnumConstant()) {
          lines.add(Modifier.toString(access) + " " + type.getName() + "." + field.getName());
        }
      }
    }

    RecordedLines.check("fields.txt", lines);
  }

  private static String line(String kind, Class<?> type, Stream<String> parts) {
    return (kind + " " + type.getName() + parts.collect(joining(", ", "(", ")")))
        .replace("io.github.multipaxos.", "");
  }
}
