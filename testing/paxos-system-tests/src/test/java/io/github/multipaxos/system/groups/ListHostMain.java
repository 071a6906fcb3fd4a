package io.github.multipaxos.system.groups;

import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The arguments are the groups, separated by commas, and settings as {@code KEY=VALUE}. */
final class ListHostMain {
  private ListHostMain() {}

  public static void main(String[] args) throws IOException {
    Map<String, String> settings = new HashMap<>();
    for (int i = 1; i < args.length; i++) {
      String[] setting = args[i].split("=", 2);
      settings.put(setting[0], setting[1]);
    }
    PaxosHost host = PaxosHost.builder().settings(Settings.of(settings)).start();
    new ListHost(host, List.of(args[0].split(","))).serve();
  }
}
