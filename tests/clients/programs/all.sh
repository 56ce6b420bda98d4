python3 manager.py &
sleep 2
python3 client.py
