package io.github.multipaxos.system.kubernetes;

import io.github.multipaxos.transport.netty.Loopback;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Gives each port of the chart a free one, which all pods share on their own addresses. */
final class Ports {

  private static final Pattern OF_CHART = Pattern.compile("\\b(6379|7001|7101|8080|8081)\\b");
  private static final Map<Integer, Integer> FREE = new ConcurrentHashMap<>();

  private Ports() {}

  static int free(int port) {
    return FREE.computeIfAbsent(port, it -> Loopback.freePort());
  }

  /** Returns the text with free ports. */
  static String in(String text) {
    return OF_CHART.matcher(text).replaceAll(it -> "" + free(Integer.parseInt(it.group())));
  }
}
