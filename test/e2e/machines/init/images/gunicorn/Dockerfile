FROM localhost/mesos-constructs:runtimes
WORKDIR /app
COPY . .
EXPOSE 8000
CMD ["gunicorn", "--workers", "2", "--bind", "0.0.0.0:8000", "app:app"]
