package io.github.multipaxos.operations;

import io.github.multipaxos.client.port.CallSource;
import io.github.multipaxos.operations.json.OpenApi;

/** The answer that has the {@link OpenApi} document of a service. */
final class OpenApiDocument {

  /** The last part of its path. */
  static final String NAME = "openapi.json";

  private OpenApiDocument() {}

  static HttpAnswer of(CallSource source, String prefix) {
    return new HttpAnswer(200, HttpAnswer.JSON, OpenApi.documentOf(source, prefix));
  }
}
