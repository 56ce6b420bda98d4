"""Makes a whole program of a lesson's sample.

A program takes its connect string as its argument. Its `work()` prints "working" and waits for a line of input, and its `save`
prints its arguments. In the end it prints "ended:" with "ok" or the exception. Like an application
with more to do, it then keeps its session until its input ends.
"""
import os
import subprocess
import sys
import textwrap

from server import classpath, jvm

# The address in the sample that connects by itself. It is replaced, so that only the test's own server is reached.
ADDRESS = '"127.0.0.1:2181"'

PYTHON = '''import sys
work = lambda: input("working\\n")
save = print
try:
%s
  print("ended: ok")
except Exception as error:
  print("ended:", repr(error))
  raise
finally:
  sys.stdin.read()
'''
JAVA = '''import java.util.*;
import java.util.concurrent.*;
import org.apache.zookeeper.*;
import org.apache.zookeeper.KeeperException.*;
import org.apache.zookeeper.data.Stat;
import static org.apache.zookeeper.CreateMode.*;
import static org.apache.zookeeper.ZooDefs.Ids.*;

class %s {
    static void work() throws Exception { System.out.println("working"); System.in.read(); }
    static void save(String data, long token) { System.out.println(data + " " + token); }
    static void sample(String[] args) throws Exception {
%s
    }
    public static void main(String[] args) throws Exception {
        try {
            sample(args);
            System.out.println("ended: ok");
        } catch (Exception error) {
            System.out.println("ended: " + error);
            throw error;
        } finally {
            System.in.readAllBytes();
        }
    }
}
'''


def body(samples, lesson, language):
    """A sample with the parts of earlier lessons on which it builds."""
    code = samples[lesson][language]
    if (lesson, language) == ('fencing', 'java'):
        code = samples['lock-by-hand'][language].replace('work();', code)
    if lesson != 'znodes':
        code = samples['znodes'][language].split('zk.create')[0] + code
    assert code.count(ADDRESS) == 1, code
    return code.replace(ADDRESS, 'args[0]' if language == 'java' else 'sys.argv[1]')


def build(samples, folder):
    """The command that runs each sample, by lesson and language."""
    commands, sources = {}, []
    *java, jars = jvm(log='error')
    for lesson in samples:
        name = lesson.title().replace('-', '')
        sources.append(os.path.join(folder, name + '.java'))
        with open(sources[-1], 'w') as f:
            f.write(JAVA % (name, body(samples, lesson, 'java')))
        commands[lesson, 'java'] = [*java, jars + os.pathsep + folder, name]
        python = textwrap.indent(body(samples, lesson, 'python'), '  ')
        commands[lesson, 'python'] = [sys.executable, '-uc', PYTHON % python]
    subprocess.run(['javac', '-nowarn', '-cp', classpath(), *sources], check=True)
    return commands
