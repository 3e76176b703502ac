FROM python:3.13-slim
WORKDIR /app
COPY requirements.txt ./
COPY vendor vendor
RUN pip install --no-cache-dir -r requirements.txt
COPY service service
USER nobody
CMD ["python", "-u", "service/main.py"]
