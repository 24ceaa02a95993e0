version: '2.4'
services:
  forum:
    image: ghcr.io/example/forum:2
    links:
      - mysql:database
      - memcached
    ports:
      - 8000
    environment:
      - MAIL_SERVER=mail
      - DSN=forum:secret@tcp(mysql:3306)/forum
      - SECRET_KEY
    restart: always
  mysql:
    build: ./mysql
    env_file: mysql.env
    ports:
      - "[::1]:3306:3306"
  memcached:
    image: memcached
    mem_limit: 64m
  mail:
    image: boky/postfix
    depends_on:
      - relay
