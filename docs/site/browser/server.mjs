// Serves a directory on the loopback interface, below a prefix and nowhere else.
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { extname, join } from "node:path";

const TYPES = { ".html": "text/html", ".css": "text/css", ".js": "text/javascript", ".svg": "image/svg+xml" };

/** The prefix begins and ends with a slash. Returns the address of the directory, and a way to stop. */
export async function serve(directory, prefix) {
  const server = createServer(async (request, response) => {
    const path = new URL(request.url, "http://localhost").pathname.replace(/\/$/, "/index.html");
    const content =
      path.startsWith(prefix) && (await readFile(join(directory, path.slice(prefix.length))).catch(() => null));
    response.writeHead(content ? 200 : 404, { "Content-Type": TYPES[extname(path)] ?? "text/plain" });
    response.end(content || "");
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  return { address: `http://127.0.0.1:${server.address().port}${prefix}`, close: () => server.close() };
}
