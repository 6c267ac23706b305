FROM localhost/mesos-constructs:runtimes
WORKDIR /app
COPY . .
CMD ["python3", "-u", "app.py"]
