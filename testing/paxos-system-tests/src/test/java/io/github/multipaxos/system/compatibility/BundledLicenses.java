package io.github.multipaxos.system.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Compares the licence files of a runnable jar with what the jar bundles. */
public final class BundledLicenses {
  private static final String OURS = "io/github/multipaxos/";
  private static final Pattern CODE = Pattern.compile("\\.(class|so|dll|jnilib|dylib)$");
  private static final Pattern LEGAL = Pattern.compile("(?i)licen[sc]e|notice|third-?party");
  private static final Pattern FILES = Pattern.compile("(?m)^Files: +(\\S+)$");

  /** Copies of the Apache License differ in white space and in the scheme of an address. */
  private static final Pattern APACHE =
      Pattern.compile("(?s)Apache License Version 2\\.0, January 2004 .{9000,10400}");

  private BundledLicenses() {}

  /** Fails unless the jar has our licence, and a section and the texts of each of its libraries. */
  public static void check(Path path) throws IOException {
    try (ZipFile jar = new ZipFile(path.toFile())) {
      Map<String, String> texts = legalTexts(jar);
      assertThat(texts.get("META-INF/LICENSE"))
          .as("our licence in %s", path)
          .isEqualTo(Files.readString(Path.of("../../LICENSE")));
      String all = String.join("\n", texts.values());
      assertThat(codeWithoutSection(jar, prefixesOf(all)))
          .as("code in %s that needs a section in .mvn/licenses", path)
          .isEmpty();
      assertThat(lostTexts(jar, flat(all)))
          .as("texts that %s lacks; copy them into their sections in .mvn/licenses", path)
          .isEmpty();
    }
  }

  /** Returns the beginnings of the paths that the sections of a text name. */
  static List<String> prefixesOf(String text) {
    return FILES.matcher(text).results().map(it -> it.group(1)).toList();
  }

  /** Returns the classes and native libraries of a jar, without the directory of a Java version. */
  static List<String> codeOf(ZipFile jar) {
    Pattern version = Pattern.compile("^META-INF/versions/\\d+/");
    return jar.stream()
        .map(it -> version.matcher(it.getName()).replaceFirst(""))
        .filter(it -> CODE.matcher(it).find())
        .toList();
  }

  private static Set<String> codeWithoutSection(ZipFile jar, List<String> prefixes) {
    Set<String> unknown = new TreeSet<>();
    for (String name : codeOf(jar)) {
      if (!name.startsWith(OURS) && prefixes.stream().noneMatch(name::startsWith)) {
        unknown.add(name.replaceFirst("/[^/]*\\.class$", "/"));
      }
    }
    return unknown;
  }

  /** Returns the licence files of the bundled libraries on the class path that the jar has lost. */
  private static Set<String> lostTexts(ZipFile jar, String all) throws IOException {
    Set<String> lost = new TreeSet<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (entry.endsWith(".jar")) {
        try (ZipFile library = new ZipFile(entry)) {
          if (isBundled(library, jar)) {
            for (var file : legalTexts(library).entrySet()) {
              String text = flat(file.getValue());
              if (!APACHE.matcher(text).matches() && !all.contains(text)) {
                lost.add(entry + "!/" + file.getKey());
              }
            }
          }
        }
      }
    }
    return lost;
  }

  private static boolean isBundled(ZipFile library, ZipFile jar) {
    return library.stream()
        .map(ZipEntry::getName)
        .anyMatch(it -> it.endsWith(".class") && jar.getEntry(it) != null);
  }

  private static Map<String, String> legalTexts(ZipFile jar) throws IOException {
    Map<String, String> texts = new LinkedHashMap<>();
    for (ZipEntry entry : jar.stream().toList()) {
      String name = entry.getName();
      if (!entry.isDirectory() && !name.endsWith(".class") && LEGAL.matcher(name).find()) {
        try (InputStream in = jar.getInputStream(entry)) {
          texts.put(name, new String(in.readAllBytes(), UTF_8));
        }
      }
    }
    return texts;
  }

  private static String flat(String text) {
    return text.replaceAll("\\s+", " ").strip();
  }
}
