// Asks for its task role's credentials once, as its first act, and prints the status of the answer. It then waits to be killed.
#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

int main(void) {
  struct sockaddr_in address = {AF_INET, htons(80), {inet_addr("169.254.170.2")}};
  int connection = socket(AF_INET, SOCK_STREAM, 0);
  char answer[8192] = "";

  if (connect(connection, (struct sockaddr *)&address, sizeof address) == 0) {
    dprintf(connection, "GET %s HTTP/1.0\r\n\r\n", getenv("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI"));
    recv(connection, answer, sizeof answer - 1, MSG_WAITALL);
  }
  dprintf(STDOUT_FILENO, "credentials: %s\n", strstr(answer, "SecretAccessKey") ? "yes" : answer);
  pause();
}
