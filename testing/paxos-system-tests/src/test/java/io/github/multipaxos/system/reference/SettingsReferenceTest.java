package io.github.multipaxos.system.reference;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.NettyOptions;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.json.JSONArray;
import org.json.JSONObject;
import org.junit.jupiter.api.Test;

/** Generates the page of settings from the starter's metadata, which has every key. */
class SettingsReferenceTest {

  private static final Path METADATA =
      Page.ROOT.resolve(
          "integration/paxos-spring-boot-starter/src/main/resources/META-INF/spring-configuration-metadata.json");

  /** The page has the order of the metadata. Each of these keys begins a section. */
  private static final Map<String, String> SECTIONS =
      Map.ofEntries(
          Map.entry("id", "The cluster"),
          Map.entry("fleet.address", "A fleet"),
          Map.entry("trusted-network", "Security"),
          Map.entry("status.listen", "The status port"),
          Map.entry("serve.listen", "The client port"),
          Map.entry("serve.max-connections", "Limits of the client port"),
          Map.entry("servers", "A remote client"),
          Map.entry("spread-leaders", "Groups"),
          Map.entry("operation-timeout", "Time"),
          Map.entry("max-command-bytes", "Throughput and memory"),
          Map.entry("tables.store", "Tables"),
          Map.entry("snapshot-bytes", "The log"),
          Map.entry("listen", "The transport"),
          Map.entry("enabled", "Only in Spring Boot"));

  private static Map<String, JSONObject> settings() throws IOException {
    JSONArray all = new JSONObject(Files.readString(METADATA)).getJSONArray("properties");
    Map<String, JSONObject> settings = new LinkedHashMap<>();
    for (int i = 0; i < all.length(); i++) {
      JSONObject setting = all.getJSONObject(i);
      settings.put(setting.getString("name").replaceFirst("^paxos\\.", ""), setting);
    }
    return settings;
  }

  @Test
  void thePageIsCurrent() throws IOException {
    Page page =
        new Page("settings.md", "Settings", "the starter's spring-configuration-metadata.json")
            .add(
                """
                [Configuration](../use/configuration.md) shows how to give these settings to a program. In Spring Boot, each
                key has the prefix `paxos.`, except for that of the health indicator. Every unit of a size is a power of 1024.

                A key of the form `groups.NAME.KEY` sets `KEY` for [one group](../use/groups.md). The groups beside the main
                one have longer timeouts and smaller buffers by default, which `PaxosHost.Builder.settings` lists.
                """);
    Map<String, JSONObject> settings = settings();
    assertThat(settings.keySet()).startsWith("id").containsAll(SECTIONS.keySet());

    settings.forEach(
        (key, setting) -> {
          if (SECTIONS.containsKey(key)) {
            page.add("## " + SECTIONS.get(key)).table("key", "default", "meaning");
          }
          page.row(
              Page.code(key),
              setting.has("defaultValue") ? Page.code(setting.get("defaultValue")) : "",
              setting.getString("description").replaceAll("\\bpaxos\\.([a-z.-]*[a-z*])", "`$1`"));
        });

    page.check();
  }

  @Test
  void theMetadataHasTheDefaultsOfTheCode() throws Exception {
    assertDefaults(PaxosConfig.defaults(), PaxosConfig.defaults()::with);
    assertDefaults(FileLogOptions.DEFAULT, FileLogOptions.DEFAULT::with);
    assertDefaults(NettyOptions.defaults(), NettyOptions.defaults()::with);
  }

  private static void assertDefaults(Object defaults, Function<Settings, Object> with)
      throws Exception {
    Map<String, JSONObject> settings = settings();
    Map<String, Object> described = new HashMap<>();
    for (Field component : defaults.getClass().getDeclaredFields()) {
      if (component.getType() != Optional.class && !Modifier.isStatic(component.getModifiers())) {
        String key = component.getName().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
        described.put(key, settings.get(key).get("defaultValue"));
      }
    }

    assertThat(with.apply(Settings.of(described))).isEqualTo(defaults);
  }
}
