FROM node:24-slim
WORKDIR /app
COPY package*.json ./
COPY vendor vendor
RUN npm install --omit=dev --no-audit --no-fund
COPY api.ts ./
COPY database-url.ts ./ # @POSTGRES@
COPY service service
USER node
CMD ["node", "--import", "tsx", "service/main.ts"]
