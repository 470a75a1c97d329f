package com.example.shop;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** Lets the server discover the resources and providers. */
@ApplicationPath("/")
public class ShopApplication extends Application {}
