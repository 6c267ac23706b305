FROM localhost/mesos-constructs:runtimes
WORKDIR /app
COPY . .
EXPOSE 8080
CMD ["python3", "app.py"]
