FROM localhost/mesos-constructs:runtimes
WORKDIR /app
COPY . .
USER nobody
EXPOSE 3000
CMD ["node", "app.js"]
