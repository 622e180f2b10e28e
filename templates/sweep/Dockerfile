# An image with a study and gossipsim, for the Kubernetes and Compose files beside this one.
FROM node:26-slim
WORKDIR /study
# Keep the tarball in the project's folder, and install it from there. Only queues need the other two packages:
#   npm install --save-dev ./gossipsim-*.tgz bullmq ioredis
COPY package.json package-lock.json gossipsim-*.tgz ./
RUN npm ci
COPY . .
