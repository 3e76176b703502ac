FROM node:24-slim
WORKDIR /app
COPY package*.json ./
COPY vendor vendor
RUN npm install --omit=dev --no-audit --no-fund
COPY database-url.ts ./
COPY accounts accounts
USER node
ENV NODE_ENV=production ACCOUNTS_HOST=0.0.0.0 ACCOUNTS_PORT=3000
HEALTHCHECK --interval=10s --start-period=1m \
  CMD ["node", "-e", "fetch('http://127.0.0.1:3000/api/auth/jwks').then(({ ok }) => process.exit(ok ? 0 : 1))"]
ENTRYPOINT ["node", "--import", "tsx", "accounts/server.ts"]
