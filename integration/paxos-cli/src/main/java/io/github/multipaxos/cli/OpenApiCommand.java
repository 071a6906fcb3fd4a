package io.github.multipaxos.cli;

import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.operations.json.OpenApi;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.replica.http.ReplicaCalls;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The subcommand that describes a service from its classes. */
@Command(
    name = "openapi",
    mixinStandardHelpOptions = true,
    description = {
      "Prints the OpenAPI document of a service from its classes, without a member.",
      "",
      "It is the document that a member of this release serves at /requests/openapi.json. Give it"
          + " to a generator of clients. If the state machine overrides converters(), this command"
          + " calls its constructor without parameters.",
      ""
    },
    footer = {
      "",
      "Example:",
      "  paxos openapi com.shop.Credits --class-path target/classes > openapi.json"
    })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class OpenApiCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "CLASS", description = "The TableMachine, with its package.")
  private String machine;

  @Option(
      names = "--class-path",
      paramLabel = "PATH",
      required = true,
      description =
          "The directories and jars with which the service runs, as for java. Include the jar of"
              + " @Nullable if you use it, because Java ignores an annotation whose class is missing.")
  private String classPath;

  @Override
  public Integer call() throws Failure, IOException {
    String document;
    try (URLClassLoader loader = new URLClassLoader(urls(), getClass().getClassLoader())) {
      document = OpenApi.documentOf(ReplicaCalls.of(load(loader)), "");
    } catch (LinkageError | TypeNotPresentException e) {
      throw new Failure(
          FileCommands.USAGE,
          machine + " cannot be loaded (" + e + "); check that --class-path has all that it needs");
    } catch (IllegalArgumentException e) {
      throw new Failure(FileCommands.USAGE, String.valueOf(e.getMessage()));
    }
    PrintWriter out = spec.commandLine().getOut();
    out.print(document);
    if (out.checkError()) {
      throw new IOException("the document cannot be written; check the disk or the pipe");
    }
    return 0;
  }

  private Class<?> load(ClassLoader loader) throws Failure {
    try {
      Class<?> type = Class.forName(machine, /* initialize= */ false, loader);
      if (!TableMachine.class.isAssignableFrom(type)) {
        throw new Failure(
            FileCommands.USAGE, machine + " is no TableMachine; name the class that extends it");
      }
      return type;
    } catch (ClassNotFoundException e) {
      throw new Failure(
          FileCommands.USAGE,
          "--class-path has no class "
              + machine
              + "; name it with its package, and a nested class as in 'com.shop.App$Credits'");
    }
  }

  /** A last name {@code *} stands for the jars of its directory. */
  private URL[] urls() throws IOException {
    List<URL> urls = new ArrayList<>();
    for (String entry : classPath.split(File.pathSeparator, -1)) {
      if (entry.endsWith("*")) {
        Path directory = Path.of(entry.substring(0, entry.length() - 1));
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(directory, "*.{jar,JAR}")) {
          for (Path jar : jars) {
            urls.add(jar.toUri().toURL());
          }
        }
      } else {
        urls.add(Path.of(entry).toRealPath().toUri().toURL());
      }
    }
    return urls.toArray(URL[]::new);
  }
}
