package io.github.multipaxos.examples.sockets;

import io.github.multipaxos.model.Member;
import io.github.multipaxos.spi.Connector;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;

/**
 * Connects members by plain TCP, with a length before each frame. Pass it to {@code
 * Transport.over}. It neither encrypts nor authenticates, so it needs a network that you trust.
 */
public final class Sockets implements Connector {
  private static final int CONNECT_MILLIS = 2_000;
  private static final int SILENCE_MILLIS = 10_000;
  private static final int BUFFER_BYTES = 64 << 10;

  private final ServerSocket server;

  /** Creates a connector that does not listen yet. */
  public Sockets() throws IOException {
    server = new ServerSocket();
  }

  @Override
  public void listen(Member self) throws IOException {
    server.bind(new InetSocketAddress(self.host(), self.port()));
  }

  @Override
  public Link accept() throws IOException {
    return SocketLink.on(server.accept());
  }

  @Override
  public Link connect(Member peer) throws IOException {
    Socket socket = new Socket();
    try {
      // The name is resolved at each attempt, because a peer may move.
      socket.connect(new InetSocketAddress(peer.host(), peer.port()), CONNECT_MILLIS);
    } catch (IOException e) {
      socket.close();
      throw e;
    }
    return SocketLink.on(socket);
  }

  @Override
  public void close() throws IOException {
    server.close();
  }

  private record SocketLink(Socket socket, DataInputStream in, DataOutputStream out)
      implements Link {

    static Link on(Socket socket) throws IOException {
      try {
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(SILENCE_MILLIS);
        return new SocketLink(
            socket,
            new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES)),
            new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES)));
      } catch (IOException e) {
        socket.close();
        throw e;
      }
    }

    @Override
    public void write(List<byte[]> frames) throws IOException {
      for (byte[] frame : frames) {
        out.writeInt(frame.length);
        out.write(frame);
      }
      out.flush();
    }

    @Override
    public byte[] read(int maxBytes) throws IOException {
      int length = in.readInt();
      if (length < 0 || length > maxBytes) {
        throw new IOException(
            "a frame of %d bytes; check which program runs at %s"
                .formatted(length, socket.getRemoteSocketAddress()));
      }
      byte[] frame = new byte[length];
      in.readFully(frame);
      return frame;
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }
}
