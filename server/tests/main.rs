//! Tests of the server as it runs. They are one program, because each would link the whole server.

mod common;
mod doors;
mod fuzz;
mod integrations;
mod library;
mod manual;
mod notifications;
mod operating;
mod pages;
mod people;
mod rest;
mod review;
mod rooms;
mod signing_in;
mod sockets;
mod web;
