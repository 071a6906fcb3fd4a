package io.github.multipaxos.transport.netty.tls;

import io.github.multipaxos.text.Secret;
import java.nio.file.Path;

/** Files with credentials, and the password of the key stores among them. */
record ProtectedFiles(Path certificateChain, Path privateKey, Path authorities, Secret password)
    implements KeyFiles {}
