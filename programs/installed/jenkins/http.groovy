// As much of HTTP as the plugin and the masters use. The client of Java 8 cannot abort a stream from a different thread.

@groovy.transform.CompileStatic
class HttpConnection {
  final DataInputStream input
  final OutputStream output

  HttpConnection(Socket socket) {
    input = new DataInputStream(new BufferedInputStream(socket.inputStream))
    output = socket.outputStream
    socket.tcpNoDelay = true
  }

  // Returns the headers by their names in lower case, and the first line as `start`.
  Map<String, String> readHead() {
    Map<String, String> head = [start: readLine()]
    for (String line = readLine(); line; line = readLine()) {
      String[] parts = line.split(':', 2)
      if (parts.length < 2 || head.size() > 100) throw new IOException('invalid HTTP headers')
      head.put(parts[0].toLowerCase(Locale.ROOT), parts[1].trim())
    }
    head
  }

  byte[] readBody(Map<String, String> head) {
    readBytes(Integer.parseInt(head.get('content-length') ?: '0'))
  }

  // Mesos sends each event in its own chunk.
  byte[] readChunk() {
    byte[] chunk = readBytes(Integer.parseInt(readLine(), 16))
    readLine()
    if (chunk.length == 0) throw new EOFException('the master ended the subscription')
    chunk
  }

  void send(List<String> lines, byte[] body = new byte[0]) {
    ByteArrayOutputStream message = new ByteArrayOutputStream()
    message.write((lines.join('\r\n') + '\r\n').getBytes('ISO-8859-1'))
    message.write(body)
    message.writeTo(output)
  }

  void sendChunk(byte[] chunk) {
    send([Integer.toHexString(chunk.length)], chunk)
    send([''])
  }

  private byte[] readBytes(int length) {
    byte[] bytes = new byte[length]
    input.readFully(bytes)
    bytes
  }

  private String readLine() {
    StringBuilder line = new StringBuilder()
    for (int next = input.read(); next != 10; next = input.read()) {
      if (next < 0) throw new EOFException('the connection was closed')
      if (line.length() > 8192) throw new IOException('invalid HTTP headers')
      line.appendCodePoint(next)
    }
    line.toString().trim()
  }
}
