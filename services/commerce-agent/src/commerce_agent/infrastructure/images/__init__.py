"""Recognition of the catalogue's photos in customers' images."""
