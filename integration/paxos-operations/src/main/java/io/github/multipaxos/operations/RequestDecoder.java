package io.github.multipaxos.operations;

import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpRequestDecoder;
import java.util.concurrent.atomic.AtomicInteger;

/** Netty's decoder, with our limits, and with the same rules in every version of Netty. */
final class RequestDecoder extends HttpRequestDecoder {

  static final int MAX_BYTES = 128 << 10;

  /** A short header takes thirty times as much memory as it has bytes. */
  static final int MAX_HEADERS = 200;

  private final AtomicInteger headers;

  RequestDecoder() {
    this(new AtomicInteger());
  }

  private RequestDecoder(AtomicInteger headers) {
    super(config(headers));
    this.headers = headers;
  }

  private static HttpDecoderConfig config(AtomicInteger headers) {
    HttpDecoderConfig config =
        new HttpDecoderConfig()
            .setMaxInitialLineLength(MAX_BYTES)
            .setMaxHeaderSize(MAX_BYTES)
            .setHeadersFactory(counting(DefaultHttpHeadersFactory.headersFactory(), headers))
            .setTrailersFactory(counting(DefaultHttpHeadersFactory.trailersFactory(), headers));
    try {
      return config.setStrictLineParsing(false); // a request that is typed has no CR
    } catch (NoSuchMethodError e) {
      return config; // this version of Netty is never strict
    }
  }

  private static DefaultHttpHeadersFactory counting(
      DefaultHttpHeadersFactory factory, AtomicInteger headers) {
    return factory.withNameValidator(
        name -> {
          if (headers.incrementAndGet() > MAX_HEADERS) {
            throw new TooLongFrameException();
          }
          factory.getNameValidator().validateName(name);
        });
  }

  @Override
  protected HttpMessage createMessage(String[] firstLine) throws Exception {
    headers.set(0);
    return super.createMessage(firstLine);
  }

  @Override
  protected void handleTransferEncodingChunkedWithContentLength(HttpMessage message) {
    throw new IllegalArgumentException("the content has two lengths");
  }
}
